"""The dashboard: a web page that is served by an ordinary client of the service.

Read `app` first.

`server` runs the HTTP server, and `app` has its routes and access checks. `cluster_poller` reads
the replicas' status, which needs no leader, and `health` has the verdict of `quorate doctor`.
`views` and `key_pages` read the store, and `deferred_responses` keeps the page informed while they
wait for it. The page itself is in `static/`.

The dashboard has only its client's permissions, and the client's token never reaches the browser.
"""
