def post_worker_init(worker):
    from quorate.contrib.django import client

    client.start()
