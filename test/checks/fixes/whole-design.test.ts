import { it } from 'vitest';
import { expectMeant, file, parts, volume } from './typed-design';

it('a whole design with the usual mistakes becomes what was meant', () => {
  const typed = String.raw`cluster Office {
  os = 2022
  witness = \\FS\Witness
}
Node HV1 { ram = 128 GB }
Node HV2 { ram = 128G }
${parts.networks}
san SAN { type = iSCSI }
csv CSV1 {
  storage = SAN
  size = 2TB
  ${volume}
}
role SQL {
  vm SQL {
    memory: 32GB
    owner = HV2
    ${file}
  }
}
test "HV2 dies" {
  kill HV2
  expect SQL running in 10 minutes
}
`;
  const meant = String.raw`cluster Office {
  version = "2022"
  quorum { witness = "\\FS\Witness" }
}
node HV1 { memory = 128GB }
node HV2 { memory = 128GB }
${parts.networks}
storage SAN { kind = iscsi }
disk CSV1 {
  storage = SAN
  size = 2TB
  shared_volume = true
  ${volume}
}
group SQL {
  owner = HV2
  virtual_machine SQL {
    memory = 32GB
    ${file}
  }
}
scenario "HV2 dies" {
  at 0s fail node HV2
  expect SQL serving within 10m
}
`;
  expectMeant(typed, meant);
});
