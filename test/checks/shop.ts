/** Two web servers and a database on one array. The arguments are inserted into the role DB and its virtual machine. */
export function shop(rest: string, role = '', machine = ''): string {
  return String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
server NAS
node H1 { memory = 128GB }
node H2 { memory = 128GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group WEB1 { owner = H1  virtual_machine WEB1 { memory = 8GB  vhd "C:\ClusterStorage\Volume1\1.vhdx" } }
group WEB2 { owner = H2  virtual_machine WEB2 { memory = 8GB  vhd "C:\ClusterStorage\Volume1\2.vhdx" } }
group DB { ${role}  virtual_machine DB { memory = 32GB  ${machine}  vhd "C:\ClusterStorage\Volume1\3.vhdx" } }
${rest}
`;
}

export const allProtected = 'defaults { group { protected_by = [Copy] } }\n';
