name: Bug report
description: Report a wrong result, a crash or a confusing diagram.
body:
  - type: textarea
    id: run
    attributes:
      label: Link to the run
      description: >-
        Click Share and paste the link, which replays the run exactly. For the CLI, paste the command and its input.
        Links include any keys and names you entered, so remove private data first.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: If real Kafka behaves differently, include its version and your client library.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Browser and device, or the output of partitura --version
