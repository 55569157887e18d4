"""Only an unknown CA of an embedded cluster is explained by another secret."""

import ssl

import pytest

from quorate._util import tls
from quorate.store.api.errors import TlsError
from quorate.store.config.connection_string import Credentials
from quorate.store.transports.native import tls_verification
from quorate.store.transports.native.tls_verification import UNTRUSTED_CA

EXPIRED = 10
pytestmark = pytest.mark.parametrize("is_derived", [False, True])


def test_only_the_pinned_ca_is_learned(is_derived: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tls_verification, "_authorities", {})
    credentials = Credentials(ca=(tls.fingerprint(b"ours"),), is_derived=is_derived)
    with pytest.raises(TlsError, match="another secret" if is_derived else "another cluster"):
        tls_verification.learn_authorities(credentials, [b"theirs"], "host1:7001")
    tls_verification.learn_authorities(credentials, [b"ours"], "host1:7001")
    assert not tls_verification.lacks_authority(credentials)


@pytest.mark.parametrize("code", [UNTRUSTED_CA, EXPIRED])
def test_a_failed_handshake_names_its_cause(is_derived: bool, code: int) -> None:
    error = ssl.SSLCertVerificationError()
    error.verify_code, error.verify_message = code, "rejected"
    failure = tls_verification.failure(error, "host1:7001", Credentials(is_derived=is_derived))
    assert ("another secret" in str(failure)) == (is_derived and code == UNTRUSTED_CA)
