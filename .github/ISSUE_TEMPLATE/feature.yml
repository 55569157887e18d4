name: Feature request
description: Something that you want to do is impossible or too hard.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What do you want to do?
      description: Describe the task in your application, and how you do it today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: What would you like to write?
      description: The call or the command that you looked for, if you have one in mind.
