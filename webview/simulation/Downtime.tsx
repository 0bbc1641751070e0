/** Where the time of an outage goes: a bar for each part, with the setting that decides it. */

import type { VNode } from 'preact';
import type { DowntimeSetting, DowntimeView } from '../../src/protocol/result';
import type { SendFromPanel } from '../diagram/host';
import { LinkButton } from '../shared/controls';
import './downtime.css';

function percent(share: number): string {
  return `${100 * share}%`;
}

function Setting({ text, place, send }: DowntimeSetting & { readonly send: SendFromPanel }): VNode {
  if (!place) return <span class="quiet">{text}</span>;
  return <LinkButton onClick={() => send({ type: 'place', ...place })}>{text}</LinkButton>;
}

export function Downtime({ lead, rto, parts, send }: DowntimeView & { readonly send: SendFromPanel }): VNode {
  return (
    <section class="downtime" aria-label="Where the time goes">
      {lead && <p class="quiet">{lead}</p>}
      <ul>
        {parts.map(({ title, time, start, share, isLongest, settings }, index) => (
          <li key={title} class={isLongest ? 'longest' : undefined}>
            <span class="part">{title}</span>
            <span class="track">
              {share > 0 && <span class="share" style={{ left: percent(start), width: percent(share) }} />}
              {rto && (
                <span class="rto" style={{ left: percent(rto.at) }}>
                  {index === 0 && <span>{rto.text}</span>}
                </span>
              )}
            </span>
            <span class="length">{time}</span>
            <span class="settings">
              {settings.map((setting) => (
                <Setting key={setting.text} {...setting} send={send} />
              ))}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
