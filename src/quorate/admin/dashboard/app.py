"""The HTTP side of the dashboard: its routes, and the checks that each request must pass."""

import hmac
from http import HTTPStatus
from pathlib import Path

import msgspec
from aiohttp import web
from aiohttp.typedefs import Handler

from quorate._util import local_page
from quorate._util.decoding import decode_json
from quorate.admin.dashboard.cluster_poller import ClusterPoller
from quorate.admin.dashboard.deferred_responses import DeferredResponses
from quorate.admin.dashboard.views import JOB_ACTIONS, VIEWS
from quorate.client.async_client import AsyncClient
from quorate.errors import BadMessage, QuorateError, UsageError
from quorate.store.api.errors import (
    Code,
    OutcomeUnknown,
    PermissionDenied,
    ServiceError,
    Unauthenticated,
)
from quorate.store.config.location import Where

STATIC = Path(__file__).with_name("static")
JSON = "application/json"


class _JobRequest(msgspec.Struct):
    job: str


class _RunRequest(_JobRequest):
    run: str


def create_app(where: Where, client: AsyncClient, secret: str) -> web.Application:
    """Return an application that serves the dashboard under /SECRET/, acting as `client`."""
    cluster = ClusterPoller(where, client)
    deferred = DeferredResponses()

    @web.middleware
    async def admit(request: web.Request, handler: Handler) -> web.StreamResponse:
        meter = request.get_extra_info("meter")
        try:
            _check(request, secret)
        except web.HTTPException as rejection:
            rejection.force_close()  # or the client could pipeline further requests
            raise
        if meter is not None:
            meter.log_in(secret)
        return await handler(request)

    async def read_cluster(request: web.Request) -> web.Response:
        return _json({"data": await cluster.read()})

    async def read_view(request: web.Request) -> web.Response:
        view = VIEWS[request.match_info["view"]]
        return _json({"data": await view(client, request.query)})

    async def act(request: web.Request) -> web.Response:
        body = decode_json(await request.read(), _JobRequest)
        await JOB_ACTIONS[request.match_info["action"]](client.jobs, body.job)
        return _json({"data": None})

    async def retry(request: web.Request) -> web.Response:
        body = decode_json(await request.read(), _RunRequest)
        return _json({"data": await client.jobs.retry(body.job, body.run)})

    async def close(app: web.Application) -> None:
        deferred.close()
        cluster.close()

    app = web.Application(middlewares=[admit, deferred.defer, _explain_errors])
    app.on_response_prepare.append(_add_headers)
    app.on_cleanup.append(close)
    app.router.add_get("/{secret}", _add_slash)
    app.router.add_get("/{secret}/api/cluster", read_cluster)
    app.router.add_get(f"/{{secret}}/api/{{view:{'|'.join(VIEWS)}}}", read_view)
    app.router.add_post(f"/{{secret}}/api/{{action:{'|'.join(JOB_ACTIONS)}}}", act)
    app.router.add_post("/{secret}/api/retry-job", retry)
    app.router.add_get("/{secret}/api/responses/{ticket}", deferred.collect)
    app.router.add_get("/{secret}/{file:[^/]*}", _read_file)
    return app


def _check(request: web.Request, secret: str) -> None:
    """Reject a request from another site, or from another user of this machine."""
    given = request.raw_path.removeprefix("/").partition("/")[0]
    if not hmac.compare_digest(given.encode(errors="replace"), secret.encode()):
        raise web.HTTPForbidden(text="Use the complete URL that quorate printed.")
    host = request.headers.get("Host", "")
    if not local_page.is_same_origin(host, request.headers.get("Origin")):
        raise web.HTTPForbidden(text="Only same-origin requests on loopback are allowed.")
    # Browsers let other sites post forms and plain text, but not JSON.
    if request.method == "POST" and request.content_type != JSON:
        raise web.HTTPUnsupportedMediaType


@web.middleware
async def _explain_errors(request: web.Request, handler: Handler) -> web.StreamResponse:
    try:
        return await handler(request)
    except (PermissionDenied, Unauthenticated) as error:
        return _error(HTTPStatus.FORBIDDEN, error.code, str(error))
    except (UsageError, BadMessage) as error:
        return _error(HTTPStatus.BAD_REQUEST, Code.INVALID_ARGUMENT, str(error))
    except OutcomeUnknown as error:
        message = f"{error}; the write may have been applied"
        return _error(HTTPStatus.GATEWAY_TIMEOUT, error.code, message)
    except ServiceError as error:
        return _error(HTTPStatus.SERVICE_UNAVAILABLE, error.code, str(error))
    except QuorateError as error:  # such as a folder whose files are damaged
        return _error(HTTPStatus.SERVICE_UNAVAILABLE, Code.UNAVAILABLE, str(error))


async def _add_slash(request: web.Request) -> web.Response:
    raise web.HTTPFound(f"{request.path}/")  # the page's own addresses are relative


async def _read_file(request: web.Request) -> web.Response:
    file = local_page.find_file(STATIC, request.match_info["file"])
    if file is None:
        raise web.HTTPNotFound
    content_type = local_page.CONTENT_TYPES[file.suffix]
    return web.Response(body=file.read_bytes(), content_type=content_type, charset="utf-8")


async def _add_headers(request: web.Request, response: web.StreamResponse) -> None:
    response.headers.update(local_page.HEADERS)


def _error(status: HTTPStatus, code: Code, message: str) -> web.Response:
    return _json({"error": {"code": code.name, "message": message}}, status)


def _json(body: object, status: HTTPStatus = HTTPStatus.OK) -> web.Response:
    return web.Response(body=msgspec.json.encode(body), status=status, content_type=JSON)
