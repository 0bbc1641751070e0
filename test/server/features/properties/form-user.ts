/** Uses the Properties view through the requests of the real server, and applies the edits as the extension does. */

import { createDocument } from '../../../../src/language/document';
import {
  formChangeRequest,
  formRequest,
  type BlockStep,
  type Form,
  type FormChange,
  type FormField,
  type FormTarget,
} from '../../../../src/protocol/properties';
import { startClient, vscodeCapabilities, type TestClient } from '../../client';
import { diskOf } from '../../disk';

export const uri = 'file:///designs/main.hacluster';

export function stepTo(keyword: string, label = ''): BlockStep {
  return { keyword, label, index: 0 };
}

/** Returns all fields of a form, including the variants of a witness. */
export function fieldsOf({ fields, sections }: Form): readonly FormField[] {
  return [...fields, ...sections.flatMap((section) => section.fields)].flatMap((field) => [
    field,
    ...(field.variants ?? []),
  ]);
}

export class FormUser {
  target: FormTarget = { uri, elements: [], steps: [] };
  readonly #versions = new Map([[uri, 1]]);

  private constructor(
    private readonly client: TestClient,
    readonly texts: Map<string, string>,
  ) {}

  /** `parts` are files on the disk that no editor has open, by URI. */
  static async open(text: string, parts: Readonly<Record<string, string>> = {}): Promise<FormUser> {
    const client = await startClient(vscodeCapabilities, { files: diskOf(parts) });
    client.open(uri, text);
    return new FormUser(client, new Map([[uri, text], ...Object.entries(parts)]));
  }

  get text(): string {
    return this.texts.get(uri) ?? '';
  }

  select(elements: readonly string[], ...steps: readonly BlockStep[]): this {
    this.target = { uri, elements, steps };
    return this;
  }

  startNew(kind: string, isNested = false): this {
    this.target = { ...this.target, draft: { kind, isNested, texts: {} } };
    return this;
  }

  async form(): Promise<Form> {
    const answer = await this.client.request(formRequest, this.target);
    if ('refused' in answer) throw new Error(answer.refused);
    return answer.form;
  }

  async field(key: string): Promise<FormField | undefined> {
    return fieldsOf(await this.form()).find((field) => field.key === key);
  }

  /** Returns the reason if the change is refused. Edits that overlap are an error, as in VS Code. */
  async change(change: FormChange): Promise<string | undefined> {
    const planned = await this.client.request(formChangeRequest, { ...this.target, change });
    if ('refused' in planned) return planned.refused;
    for (const { uri: file, edits } of planned.files) {
      const before = this.texts.get(file) ?? '';
      const document = createDocument(file, before);
      const spans = edits
        .map(({ range, newText }) => ({
          start: document.offsetAt(range.start),
          end: document.offsetAt(range.end),
          newText,
        }))
        .sort((one, other) => one.start - other.start || one.end - other.end);
      if (spans.some(({ start }, at) => start < (spans[at - 1]?.end ?? 0))) throw new Error('The edits overlap.');
      this.replace(
        file,
        spans.reduceRight((text, { start, end, newText }) => text.slice(0, start) + newText + text.slice(end), before),
      );
    }
    this.target = planned.target;
    return undefined;
  }

  set(field: string, text: string, step?: BlockStep): Promise<string | undefined> {
    return this.change({ type: 'set', field, text, step });
  }

  replace(file: string, text: string): void {
    const version = (this.#versions.get(file) ?? 0) + 1;
    if (version === 1) this.client.open(file, text);
    else this.client.change(file, version, [{ text }]);
    this.#versions.set(file, version);
    this.texts.set(file, text);
  }
}
