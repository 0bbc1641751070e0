import { describe, expect, it } from 'vitest';
import { fileOf, imported, reportOf } from './collected';
import { importSheets, vHost, whole } from './workbooks';

const importRows = (text: string) => imported([fileOf('list.csv', text.replaceAll(' / ', '\n'))]);

describe('a row that makes no sense', () => {
  it.each<readonly [cells: string, reason: string]>([
    ['on,0,0,50', 'they have no memory'],
    ['off,2,,50', 'they have no memory'],
    ['on,2,n/a,50', 'they have no memory'],
    ['on,2,-8,50', 'their memory is below 32 MB or above 12 TB'],
    ['on,2,65536,50', 'their memory is below 32 MB or above 12 TB'],
    [',2,65536,50', 'their memory is below 32 MB or above 12 TB'],
    ['on,2,0.01,50', 'their memory is below 32 MB or above 12 TB'],
    ['on,-2,8,50', 'their number of processors is negative or above 2,048'],
    ['on,99999,8,50', 'their number of processors is negative or above 2,048'],
    ['on,2,8,-50 GB', 'their storage is negative or above 1,024 TB'],
    ['on,2,8,99999999', 'their storage is negative or above 1,024 TB'],
  ])('is named and left out: %s', (cells, reason) => {
    const result = importRows(`Name,State,vCPU,RAM GB,Disk GB / A,on,4,16,100 / BAD,${cells}`);
    expect(result.totals).toMatchObject({ vms: 1, memory: 16_384, processors: 4, storage: 102_400 });
    expect(result.text).toContain('# assumed: leaving out BAD (');
    expect(reportOf(result).match(/.*BAD.*/g)).toEqual([
      `left_out: Virtual machines that are left out because ${reason}: BAD. To count one, correct its row.`,
    ]);
  });

  it.each<readonly [text: string, vms: number]>([
    ['Name,ProcessorCount,MemoryAssigned / A,2,8589934592 / B,2,0', 1],
    ['Name,State,MemoryAssigned / A,Running,8589934592 / B,Off,0', 2],
    ['Name,vCPU,RAM GB / A,2,8 / B,0,8', 2],
    ['Name,vCPU,RAM GB / A,2, / B,2,', 2],
  ])('in %j leaves %i virtual machines', (text, vms) => {
    expect(importRows(text).totals.vms).toBe(vms);
  });

  it('can be a host', () => {
    const result = importSheets({ ...whole, vHost: [...vHost, ['esx3', 'PROD', 'True', 0, 0, 0]] });
    expect(result.text).not.toContain('node "esx3"');
    expect(reportOf(result)).toContain('Hosts that are left out because they have no memory: esx3.');
  });
});
