// @module-tag slow

import { expect, it } from 'vitest';
import type { Design } from '../../../src/model/design';
import type { QuestionAnswer } from '../../../src/protocol/pages';
import type { QuestionView } from '../../../src/protocol/questions';
import { answerEdits } from '../../../src/server/features/questions';
import { unique } from '../../../src/util/arrays';
import { designOf, editedDesign } from '../../support/design';
import { fixturesIn, readFixture } from '../../support/fixtures';
import { answersOf, capacityOf, maintenanceOf, confirmingAnswer } from '../../support/questions';

function questionsOf({ cluster }: Design): readonly QuestionView[] {
  const { ofSurvival, ofTargets } = answersOf(cluster);
  const all = [...ofSurvival, ...ofTargets, ...capacityOf(cluster).questions, ...maintenanceOf(cluster).questions];
  return unique(all, ({ question }) => question);
}

function likelyAnswer({ cluster }: Design, { form }: QuestionView): Pick<QuestionAnswer, 'action' | 'texts'> {
  if (form.kind === 'sites') return { action: 'setSites', texts: form.sites };
  if (form.kind === 'apart') return { action: 'keepApart', texts: [] };
  if (form.kind !== 'computers') return { action: 'keepValue', texts: [] };
  const texts = cluster.virtualMachines.all.map(({ name }) => name).filter((name) => name.startsWith('DC'));
  return texts.length > 0 ? { action: 'selectComputers', texts } : { action: 'domainElsewhere', texts: form.sites };
}

it('an ordinary design has at most three questions, and one round of answers ends them', () => {
  for (const file of fixturesIn('ordinary')) {
    let design = designOf(readFixture(file));
    const questions = questionsOf(design);
    expect.soft(questions.length, file).toBeLessThanOrEqual(3);
    for (const question of questions) {
      const change = answerEdits(design, {
        ...question,
        ...(confirmingAnswer(question) ?? likelyAnswer(design, question)),
      });
      if ('refused' in change) throw new Error(change.refused);
      design = editedDesign(design, change.edits);
    }
    expect.soft(questionsOf(design), file).toEqual([]);
  }
});
