"""The files that `quorate lab start` writes: the handout and the skeleton."""

import inspect
import textwrap
from importlib import resources
from string import Template

from quorate.workbench.labs.lab import Lab
from quorate.workbench.labs.stages import STEPS_MAX

SOLUTION = "solution.py"
HANDOUT = "README.md"
WIDTH = 80


def starter_files(lab: Lab) -> dict[str, str]:
    """Return the text of the handout and of the skeleton, by file name."""
    stages = [
        textwrap.fill(
            f"{number}. **{stage.name}** ({stage.extent()}). {stage.summary}",
            WIDTH,
            subsequent_indent="   ",
        )
        for number, stage in enumerate(lab.stages, start=1)
    ]

    template = Template(resources.files(__package__).joinpath("handout.md").read_text("utf-8"))
    handout = template.substitute(
        title=lab.title,
        task=inspect.cleandoc(lab.handout),
        stages="\n".join(stages),
        steps_max=f"{STEPS_MAX:,}",
    )
    return {HANDOUT: handout, SOLUTION: textwrap.dedent(lab.skeleton).lstrip("\n")}
