#!/usr/bin/env bash
# Runs bank.py on a PostgreSQL and a MariaDB of its own, which it starts in a temporary folder and
# removes afterwards. They listen on no port, and servers that already run here are left alone.
set -euo pipefail
bank=$(dirname "$0")/bank.py

for programs in /usr/sbin /usr/lib/postgresql/*/bin; do # where Debian keeps them
    PATH=$PATH:$programs
done
if ! hash initdb pg_ctl mariadbd; then
    echo "Install PostgreSQL and MariaDB. On Debian or Ubuntu:" >&2
    echo "    sudo apt-get install postgresql mariadb-server-core" >&2
    exit 1
fi

folder=$(mktemp -d)
mkdir -p "$folder/mariadb/bank"
owner=(env)
if [ "$(id -u)" = 0 ]; then # the servers refuse to run as root
    chown -R nobody "$folder"
    owner=(runuser -u nobody --)
fi

server() { (cd "$folder" && "${owner[@]}" "$@"); }
fail() { cat "$folder/log" >&2 && exit 1; }
clean_up() {
    server pg_ctl stop -D postgres -m immediate &>/dev/null || true
    kill "$(cat "$folder/mariadb.pid" 2>/dev/null)" 2>/dev/null || true
    wait
    rm -r "$folder"
}
trap clean_up EXIT

{
    server initdb postgres -U postgres -A trust --no-sync --no-locale --encoding=UTF8 || fail
    server pg_ctl start -D postgres -o "-h '' -k $folder -c max_prepared_transactions=10" || fail
    server mariadbd --no-defaults --datadir="$folder/mariadb" --pid-file="$folder/mariadb.pid" \
        --socket="$folder/mariadb.sock" --skip-networking --skip-grant-tables \
        --innodb-log-file-size=8M 2>&1 &
} >>"$folder/log"
until [ -S "$folder/mariadb.sock" ]; do
    kill -0 $! 2>/dev/null || fail
    sleep 0.1
done

python3 "$bank" "postgresql://postgres@/postgres?host=$folder" \
    "mariadb://root@localhost/bank?unix_socket=$folder/mariadb.sock"
