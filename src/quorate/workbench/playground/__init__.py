"""The playground: a web page on which you control a run of any protocol, step by step.

The page contains no code for any particular protocol. It sends a run, which is a world and a list
of moves, to `api.Playground.call`, and draws the response. `quorate play` serves that call over
HTTP; the documentation site runs it in the browser, under Pyodide. So only `server` may use
threads or sockets, and no module may use click.

Read `session` first.
"""
