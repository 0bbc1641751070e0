/** A design with twelve applications in four layers, whose names are long. */

const needs = {
  'Active Directory Logon': 'PRD-ADDS-01 or PRD-ADDS-02',
  'Central Database Platform': '(PRD-SQLAG-01 or PRD-SQLAG-02) and "Active Directory Logon"',
  'Mail and Calendaring': '(PRD-EXCH-01 or PRD-EXCH-02) and "Active Directory Logon"',
  'Department File Services': 'PRD-FILESRV-01 and "Active Directory Logon"',
  'Enterprise Resource Planning': 'PRD-ERPAPP-01 and PRD-ERPWEB-01 and "Central Database Platform"',
  'Customer Relationship Management': 'PRD-CRMAPP-01 and "Central Database Platform" and "Mail and Calendaring"',
  'Document Management': 'PRD-DMSAPP-01 and "Department File Services"',
  'Remote Desktop Services': 'PRD-RDBROKER-01 and (PRD-RDSH-01 or PRD-RDSH-02) and "Department File Services"',
  'Warehouse Management': 'PRD-WMSAPP-01 and "Enterprise Resource Planning"',
  'Manufacturing Execution': 'PRD-MESAPP-01 and "Enterprise Resource Planning"',
  'Customer Self-Service Portal': '(PRD-PORTAL-01 or PRD-PORTAL-02) and "Customer Relationship Management"',
  'Building Access Control': 'PRD-DOORCTL-01',
};

const machines = Object.values(needs).flatMap((need) => need.match(/PRD-[\w-]+/g) ?? []);

export const twelveApplications = [
  'cluster C { version = "2022"  quorum { witness = "account" } }',
  'storage SAN',
  ...[0, 1, 2].flatMap((number) => [
    `node H${number} { memory = 256GB }`,
    `disk CSV${number} { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V${number}" }`,
  ]),
  ...machines.map((name, index) => {
    const vhd = `vhd "C:/ClusterStorage/V${index % 3}/${name}.vhdx"`;
    return `group ${name} { owner = H${index % 3}  virtual_machine ${name} { memory = 4GB  ${vhd} } }`;
  }),
  ...Object.entries(needs).map(([name, need]) => `application "${name}" { needs = ${need} }`),
].join('\n');
