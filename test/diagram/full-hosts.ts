/** A design whose hosts have little free memory. */

const machines: readonly (readonly [name: string, host: string, gb: number, className?: string])[] = [
  ['ERP1', 'HV-01', 24],
  ['WEB1', 'HV-01', 8],
  ['DC1', 'HV-01', 4],
  ['SQL1', 'HV-02', 16, 'SQL'],
  ['WEB2', 'HV-02', 8],
  ['MON1', 'HV-02', 6],
  ['SQL2', 'HV-03', 16, 'SQL'],
  ['FILE1', 'HV-03', 12],
  ['WEB3', 'HV-04', 8],
];

/**
 * Four hosts with little free memory: if the first one fails, one virtual machine cannot run. Contains a guest cluster
 * and an NLB cluster.
 */
export const fullHosts = `
cluster "PROD-HV" {
  version = "2012R2"
  quorum { model = node_and_file_share_majority  witness = "\\\\FS\\Witness" }
}
defaults { node { memory = 48GB  memory_reserve = 4GB } }
node "HV-01" { }
node "HV-02" { }
node "HV-03" { }
node "HV-04" { memory = 32GB }
storage "SAN1" { }
disk "CSV1" { storage = SAN1  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" { } }
${machines
  .map(
    ([name, host, gb, className]) => `
group "${name}" {
  owner = "${host}"
  ${className === undefined ? '' : `anti_affinity_class_names = ["${className}"]`}
  virtual_machine "${name}" { memory = ${gb}GB  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx" { } }
}`,
  )
  .join('')}
virtual_machine "TEST1" { memory = 4GB  host = "HV-04"  state = off }
guest_cluster "SQL-GC" { members = [SQL1, SQL2] }
nlb_cluster "WEB-FARM" { members = [WEB1, WEB2, WEB3]  minimum = 2 }
`;
