"""An agent of the render farm. Start as many as you like."""

import os
import socket
import time

from farm import Board, Flags

import quorate

client = quorate.Client()
board = client.replicated("board", Board)
flags = client.replicated("flags", Flags)


def render(scene: str, denoise: bool) -> str:
    """Pretend to render a scene, and return the name of the image."""
    time.sleep(0.5)
    return f"{scene}{'-denoised' if denoise else ''}.png"


@client.sharded("render", shards=8, ttl=5)
def work(run: quorate.ShardRun) -> None:
    """Render the tasks in the lanes of one shard."""
    agent = f"{socket.gethostname()}:{os.getpid()}"
    with run.fenced():
        while not run.should_stop:
            try:
                lanes = board.wait_until(lambda it: it.busy_lanes(run.shard, run.shards), wait=1)
            except TimeoutError:
                continue
            for lane in lanes:
                task = board.call(Board.claim, lane, agent)
                image = render(task.scene, flags.read_local(lambda it: it.denoise))
                board.call(Board.finish, lane, image)
                print(f"finished {task.id} {image}", flush=True)


if __name__ == "__main__":
    client.create_object("flags", Flags())  # unless it exists
    client.run()
