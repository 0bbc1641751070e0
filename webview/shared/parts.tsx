import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { FromInterchangePage, ToInterchangePage, Verdict } from '../../src/protocol/interchange';
import type { PageHost } from './host';
import { StateGlyph } from './StateGlyph';

export interface PageProps {
  readonly host: PageHost<ToInterchangePage, FromInterchangePage>;
}

export type Send = (message: FromInterchangePage) => void;

/** What a page shows: its last content, and what has happened since. */
export interface Shown<T> {
  readonly content: T | undefined;
  readonly isWorking: boolean;
  readonly isOutdated: boolean;
  readonly refused: string | undefined;
}

/** Follows the messages of the extension. `type` is that of the message with the content. */
export function useContent<T extends 'review' | 'comparison'>(
  { host }: PageProps,
  type: T,
): Shown<Extract<ToInterchangePage, { readonly type: T }>> {
  type Content = Extract<ToInterchangePage, { readonly type: T }>;
  const [shown, setShown] = useState<Shown<Content>>({
    content: undefined,
    isWorking: true,
    isOutdated: false,
    refused: undefined,
  });
  useEffect(() => {
    host.listen((message) => {
      setShown((before) => {
        if (message.type === 'working') return { ...before, isWorking: true };
        if (message.type === 'outdated') return { ...before, isOutdated: before.content !== undefined };
        if (message.type === 'refused') return { ...before, isWorking: false, refused: message.message };
        if (message.type !== type) return before;
        return { content: message as Content, isWorking: false, isOutdated: false, refused: undefined };
      });
    });
    host.send({ type: 'ready' });
  }, []);
  return shown;
}

/** The answer in one sentence, with its reason below. */
export function VerdictLine({ verdict }: { readonly verdict: Verdict }): VNode {
  const { state, title, detail } = verdict;
  return (
    <div class="answer" role="status">
      <StateGlyph state={state} size={32} />
      <div>
        <h2>{title}</h2>
        <p>{detail}</p>
      </div>
    </div>
  );
}

/** A message instead of the content. */
export function Notice({ children }: { readonly children: ComponentChildren }): VNode {
  return (
    <div class="notice" role="status">
      {children}
    </div>
  );
}

/** `1,490`. */
export function figure(count: number): string {
  return count.toLocaleString('en-US');
}
