/** The snippet with which an empty file starts. */

import { defaultVersion } from '../../../language/schema/version';

/** Two nodes on a SAN, with everything that a role needs and nothing that causes a warning. A scenario would test nothing yet. */
export const smallCluster = `cluster "\${1:CLUSTER1}" {
  version = "\${2:${defaultVersion}}"
  quorum { witness = Witness }
}

network LAN {
  subnet           = "\${3:10.0.0.0/24}"
  role             = cluster_and_client
  virtual_switches = ["LAN"]
}
network Heartbeat {
  subnet = "192.168.100.0/24"
  role   = cluster
}

node \${4:NODE1} {
  memory = \${6:128GB}
}
node \${5:NODE2} {
  memory = \${6:128GB}
}

storage SAN {
  kind = fibre_channel
}
disk Witness {
  storage = SAN
  size    = 1GB
}

# Type "role" below to add a virtual machine,
# SQL Server or a file server. Then type "scenario"
# to keep a failure as a test.
$0
`;
