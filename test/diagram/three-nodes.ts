/** Three nodes with a disk witness, a role with three disks on C, and two Cluster Shared Volumes. */
export const threeNodes = `cluster Three { version = "2016"  quorum { witness = Quorum } }
node A { memory = 32GB }
node B { memory = 32GB }
node C { memory = 32GB }
storage Array { kind = fibre_channel }
disk Quorum { storage = Array }
disk CSV1 { storage = Array  shared_volume = true }
disk CSV2 { storage = Array  shared_volume = true }
disk Root { storage = Array }
disk Data { storage = Array }
disk Logs { storage = Array }
group Files {
  owner = C
  physical_disk Root
  physical_disk Data { depends_on = Root }
  physical_disk Logs { depends_on = Root }
}`;
