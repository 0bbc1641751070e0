import { cad, desktop, gpu, machine, withGpus } from '../../support/ties';
import { testPlaces, type Row } from './places';

const markedGpu = 'assigned_devices = «[GPU]»';
const linux = (name: string, system = '"Debian 12"'): string => machine(name, '', `guest_os = ${system}`);

// prettier-ignore
const rows: readonly Row[] = [
  { code: 'vm/tpm-local', what: 'at the value', about: ['virtual_machine desktop'], text: withGpus([desktop.replace('local', '«local»')]), says: ['Desktop neither migrates nor fails over: only A has the certificates of its virtual TPM.'] },
  { code: 'vm/tpm-local', what: 'once in defaults', about: [], text: withGpus(['defaults { virtual_machine { generation = 2  virtual_tpm = «local» } }', machine('One', '', ''), machine('Two', '', '')]) },
  { code: 'vm/tpm-local', what: 'not with one possible owner', text: withGpus([desktop.replace('local', 'local  possible_owners = [A]')]) },
  { code: 'vm/tpm-generation', what: 'without a generation', text: withGpus([machine('One', '', 'virtual_tpm = «shared»')]) },
  { code: 'vm/tpm-generation', what: 'not if it is off', text: withGpus([machine('One', '', 'virtual_tpm = off')]) },
  { code: 'vm/device-missing', what: 'a name that no node has', text: withGpus([machine('One', '', 'assigned_devices = «[GUP]»')]), says: ['no node that can own it'] },
  { code: 'vm/device-missing', what: 'more than a node has', about: ['virtual_machine one'], text: withGpus([machine('One', 'owner = A', 'assigned_devices = «[GPU, GPU]»')]) },
  { code: 'vm/device-missing', what: 'not on its owner', text: withGpus([machine('One', 'owner = P', markedGpu)]), says: ['One cannot start on P, which does not have GPU.'] },
  { code: 'vm/device-missing', what: 'not on its host', text: withGpus([`virtual_machine One { host = P  memory = 1GB  ${markedGpu} }`]) },
  { code: 'vm/device-missing', what: 'not for another spelling', text: withGpus([machine('One', 'owner = B', gpu)]) },
  { code: 'vm/device-tied', what: 'on one node', about: ['virtual_machine one'], text: withGpus([machine('One', '', `${markedGpu}  possible_owners = [A, P]`)]), says: ['One cannot fail over: only A has GPU.'] },
  { code: 'vm/device-tied', what: 'before 2025', text: withGpus([machine('One', '', markedGpu)], '2022'), says: ['From Windows Server 2025 on'] },
  { code: 'vm/device-tied', what: 'not on two nodes', text: withGpus([cad]) },
  { code: 'vm/dynamic-mac-address', what: 'once for a design', text: withGpus([linux('One', '«"Ubuntu"»'), linux('Two')]), says: ['One and Two run Linux'] },
  { code: 'vm/dynamic-mac-address', what: 'not with static addresses, or for Windows', text: withGpus([linux('One', '"SLES"  static_mac_address = true'), linux('Two', '"Windows 11"')]) },
];

testPlaces(rows);
