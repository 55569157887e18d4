name: Bug report
description: Quorate does something other than what its documentation says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >
        Report a vulnerability, a lost write or two holders of one lock privately, as SECURITY.md
        describes. Remove tokens and passwords from all that you paste.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the whole error message.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: A short program or the commands. For a simulation, the seed or the trace file.
    validations:
      required: true
  - type: dropdown
    id: store
    attributes:
      label: Which store do you use?
      options:
        - A folder
        - PostgreSQL
        - A Paxos cluster
        - A PBFT cluster
        - etcd
        - None (the simulator, the checker or the labs)
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Of Quorate (`quorate --version`), Python and the operating system.
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: Output of `quorate doctor`
      description: If the problem concerns a store.
      render: text
