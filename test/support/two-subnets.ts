/** Two roles, of which Sales has addresses in two subnets. Nothing depends on the disk Dump. */
export const twoSubnets = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
network East { subnet = "10.1.0.0/24" }
network West { subnet = "10.2.0.0/24" }
network Private { role = cluster }
node E1 { memory = 64GB  networks = [East, Private] }
node E2 { memory = 64GB  networks = [East, Private] }
node W1 { memory = 64GB  networks = [West, Private] }
storage SAN
${['Root', 'Data', 'Dump', 'Home', 'Scans'].map((name) => `disk ${name} { storage = SAN }`).join('\n')}
group Sales {
  owner = E1
  preferred_owners = [E1, W1]
  physical_disk Root
  physical_disk Data { depends_on = Root }
  physical_disk Dump
  ip_address A { address = "10.1.0.5" }
  ip_address B { address = "10.2.0.5" }
  network_name Name { depends_on = A or B }
  resource Engine { type = "SQL Server"  depends_on = Name and Data }
}
group Files {
  owner = E2
  physical_disk Home
  physical_disk Scans
  generic_service Index { depends_on = Home }
  generic_service Scanner { depends_on = Scans }
}`;
