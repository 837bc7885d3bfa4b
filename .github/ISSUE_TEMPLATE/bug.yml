name: Bug
description: Reseat fails, or says something that isn't true.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        This report is public, so leave out tokens and the addresses of your servers. Report a security fault on the *Security* tab instead.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Say what you did, what Reseat said, and what you expected.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version of Reseat, and your system
      description: "`reseat --version` prints the version."
      placeholder: 0.9.13 on Debian 12
    validations:
      required: true
  - type: dropdown
    id: server
    attributes:
      label: Server
      options:
        - OpenBao
        - Vault Community
        - Vault Enterprise or HCP Vault
        - The practice cluster, or none
    validations:
      required: true
  - type: input
    id: server-version
    attributes:
      label: Version of the server, and its number of nodes
      description: The top of the window shows both, and so does `reseat status`.
      placeholder: 2.7.2, three nodes
  - type: dropdown
    id: route
    attributes:
      label: How does Reseat reach it?
      options:
        - Directly
        - Through a load balancer, a proxy or an agent
        - Through Kubernetes
        - Through SSH
  - type: textarea
    id: copy
    attributes:
      label: A copy of your cluster, without names
      description: |
        With it, we can try your case on a simulated cluster. It has versions and mounts, but no secrets.

        1. In the connection's menu, choose *Practice on a copy…*, and open *Save the copy*.
        2. Select *Replace the names of nodes, mounts, plugins and namespaces*, and save it.
        3. Look through the file, and drop it here.
  - type: textarea
    id: log
    attributes:
      label: Output or log
      description: |
        Paste what the command printed, or the last lines of `reseat.log`. On Linux, that file is in `~/.local/state/reseat`.
        Both can have addresses and paths, so read them first.
      render: text
