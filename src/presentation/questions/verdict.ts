/** How open questions are counted in a verdict, and how they follow it in a text. */
import type { ListedQuestion } from '../../protocol/questions';
import { present } from '../../util/arrays';
import { formatCount, paragraph } from '../../util/text';
import { section, type Printout } from '../printout';

export function formatQuestionCount({ length }: readonly unknown[]): string {
  return formatCount(length, 'open question');
}

/** Returns `2 questions are open`. */
export function describeOpenQuestions({ length }: readonly unknown[]): string {
  return `${formatCount(length, 'question is', 'questions are')} open`;
}

export function describeQuestion({ question, reason }: ListedQuestion): string {
  return paragraph(question, reason);
}

/** A design can lack a fact for each of its virtual machines. */
const maxListed = 20;

/** Returns the first questions of a long list, and an entry that counts the others. */
export function firstQuestions(questions: readonly ListedQuestion[], most = maxListed): readonly ListedQuestion[] {
  const more = questions.length - most;
  return more > 1
    ? [...questions.slice(0, most), { question: `${more} more follow when these are answered.` }]
    : questions;
}

/** Returns the lines that follow a verdict in a terminal, beginning with an empty one. */
export function questionLines(questions: readonly ListedQuestion[]): Printout {
  return section(
    'Open questions:',
    firstQuestions(questions).flatMap(({ question, reason, advice }) => [
      `  - ${question}`,
      ...[reason, advice].flatMap(present).map((line) => `    ${line}`),
    ]),
  );
}
