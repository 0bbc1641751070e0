/** The page *Capacity*: which nodes and storage are needed, and how many more virtual machines fit. */
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { CapacityHosts, SizingValues } from '../../src/protocol/capacity';
import { Assumptions } from '../shared/Assumptions';
import { usePlan, type PlanHost } from '../shared/plan-state';
import { PlanPage } from '../shared/planning';
import { OptionalNumber, ToleranceField } from '../shared/SizingFields';
import { Calculated, useLastComplete } from '../shared/waiting';
import { Alternatives } from './Alternatives';
import { Drives } from './Drives';
import { More } from './More';
import { Needs, Pool, Priority, Remark } from './Needed';
import type { PartProps } from './part';
import './capacity.css';

/** The fields are attributes of the cluster, so changing one edits the design. */
function Fields({ hosts, act }: PartProps & { readonly hosts: CapacityHosts }): VNode {
  const { form, settings, isSized, hasMachines, hasOneLimit } = hosts;
  // A choice is shown until the answer for the edited design arrives.
  const [chosen, setChosen] = useState<SizingValues>({});
  useEffect(() => setChosen({}), [form]);
  return (
    <div class="sizing margins">
      <ToleranceField
        form={form}
        values={chosen}
        change={(values, index) => {
          setChosen(values);
          act('setTolerance', index);
        }}
      />
      {(isSized || hasMachines) && (
        <>
          <OptionalNumber
            label="Growth"
            unit="%"
            usual="0"
            range={[0, 1000]}
            value={settings.growth}
            waits
            onChange={(typed) => act('setGrowth', typed)}
          />
          <OptionalNumber
            label="Free space"
            unit="%"
            usual="20"
            range={[0, 90]}
            value={settings.freeSpace}
            waits
            onChange={(typed) => act('setFreeSpace', typed)}
          />
          <OptionalNumber
            label="Virtual per core"
            unit=""
            usual={hasOneLimit ? String(form.perCore) : 'auto'}
            range={[1, 64]}
            value={settings.perCore}
            waits
            onChange={(typed) => act('setPerCore', typed)}
          />
        </>
      )}
    </div>
  );
}

/** Shows what is needed first, and the other answers as they arrive. */
export function CapacityPage({ host }: { readonly host: PlanHost }): VNode {
  const [shown, change, perform] = usePlan(host);
  const { answers, stages, isWorking, values = {} } = shown;
  const { more, hosts, alternatives } = answers;
  const parts: PartProps = {
    values,
    change,
    act: (action, typed) => perform({ action, ...(typed !== undefined && { typed }) }),
  };
  const isListed = stages.alternatives === 'complete';
  const listed = useLastComplete(alternatives, isListed);
  const hasEnded = listed !== undefined || !isWorking;
  const priority = hosts?.priority && <Priority remedy={hosts.priority} {...parts} />;
  const following = hosts && (
    <div class="capacity">
      {hosts.isSized && (
        <Calculated isOutdated={listed !== undefined && !isListed}>
          <Alternatives hosts={hosts} part={listed ?? alternatives} isGrowing={!hasEnded} {...parts} />
        </Calculated>
      )}
      {hasEnded && <Assumptions assumptions={[...hosts.assumptions, ...(listed?.assumptions ?? [])]} />}
      <Calculated isOutdated={stages.more === undefined}>
        {hosts.isSized && more && <More part={more} {...parts} />}
      </Calculated>
    </div>
  );
  return (
    <PlanPage
      host={host}
      shown={shown}
      verdict={hosts?.verdict}
      waiting="Simulating the loss of each node…"
      part="hosts"
      questions={{ questions: hosts?.questions }}
      following={following}
    >
      {hosts && (
        <div class="capacity">
          {hosts.isPriorityFirst && priority}
          {hosts.drives && <Drives form={hosts.drives} {...parts} />}
          <Fields hosts={hosts} {...parts} />
          <Needs hosts={hosts} {...parts} />
          {!hosts.isPriorityFirst && priority}
          {hosts.remarks.length > 0 && (
            <section class="remarks" aria-label="Remarks">
              {hosts.remarks.map((text) => (
                <Remark key={text} text={text} />
              ))}
            </section>
          )}
          {hosts.pools.map((pool) => (
            <Pool key={pool.title} {...pool} />
          ))}
        </div>
      )}
    </PlanPage>
  );
}
