/** Opens every form of the examples, and uses what it offers. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { blockingFindings } from '../../../../src/checks/check';
import { createDocument } from '../../../../src/language/document';
import { readDesign, type Design } from '../../../../src/model/design';
import { collectionOfKind, namespaces } from '../../../../src/model/kinds';
import { sampleOf } from '../../../support/sample';
import { fieldsOf, FormUser, uri } from './form-user';

function designOf(text: string): Design {
  return readDesign([createDocument(uri, text)]);
}

/** The first element of each kind, and the cluster. */
function selectionsIn({ cluster }: Design): readonly (readonly string[])[] {
  const kinds = namespaces.filter((kind) => kind !== 'adapter');
  return [
    [],
    ...kinds.flatMap((kind) =>
      collectionOfKind(cluster, kind)
        .all.slice(0, 1)
        .map(({ name }) => [`${kind}:${name}`]),
    ),
  ];
}

const examples = ['availability-group', 'guests', 'luns-and-mount-points', 'two-switches'];

describe.each(sampleOf(examples))('the forms of %s', (name) => {
  const text = readFileSync(`examples/${name}.hacluster`, 'utf8');
  const unreadable = (user: FormUser): readonly string[] =>
    blockingFindings(designOf(user.text)).map(({ message }) => message);

  it('accept the values that they show, and open their rows', async () => {
    const user = await FormUser.open(text);
    for (const elements of selectionsIn(designOf(text))) {
      const form = await user.select(elements).form();
      for (const { key, value } of fieldsOf(form).filter((field) => field.value !== '' && !field.variants)) {
        expect(await user.set(key, value), `${form.title} ${key}`).toBeUndefined();
      }
      for (const { step } of form.sections.flatMap(({ rows }) => rows)) {
        expect((await user.select(elements, step).form()).parent).toBe(form.title);
      }
    }
    expect(unreadable(user)).toEqual([]);
  });

  it('add each kind of row, or say what is missing', async () => {
    const user = await FormUser.open(text);
    let added = 0;
    for (const elements of selectionsIn(designOf(text))) {
      user.replace(uri, text);
      for (const { value: kind } of (await user.select(elements).form()).sections.flatMap(
        ({ additions }) => additions,
      )) {
        user.select(elements).startNew(kind, true).replace(uri, text);
        const refusal = await user.change({ type: 'submit' });
        expect(refusal ?? 'first', kind).toMatch(/first|already|yet|needs/);
        if (refusal !== undefined) continue;
        added += 1;
        expect(user.text, kind).not.toBe(text);
        expect(unreadable(user), `${kind} in ${elements.join()}`).toEqual([]);
      }
    }
    expect(added).toBeGreaterThan(5);
  });
});
