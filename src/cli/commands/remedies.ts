/** `--remedies` and `--apply`, for all commands whose answer can have remedies. */
import type { Design } from '../../model/design';
import { type Printout, variants } from '../../presentation/printout';
import { describeNoRemedy, type OfferSearch, type RemedyOffer } from '../../presentation/remedies/offers';
import { remediesText } from '../../presentation/remedies/text';
import type { RemedyView } from '../../protocol/remedies';
import { paragraph } from '../../util/text';
import { type CommandOutcome, type OnProgress, type RemedyOptions, UsageError } from '../call';
import { gatherSources, refuseStandardInput, type SourceFile } from '../io/read';
import { appliedOutcome, comparableTitle, editedSources, refusedTitle } from './apply';

type RemedyCall = RemedyOptions & { readonly file: string; readonly format: string };

export function checkRemedyOptions({ file, apply, write }: RemedyCall): void {
  if (!write) return;
  if (apply === undefined) throw new UsageError('--write needs --apply with the title of a remedy.');
  refuseStandardInput([file], '--write');
}

function remedyJson({ title, then, mark, passes, remark }: RemedyView): object {
  return { title, then, mark, passes, remark };
}

interface RemedySource {
  readonly design: Design;
  readonly isRed: boolean;
  /** Undefined if the answer needs no remedy. The search only runs as far as its results are read. */
  readonly search: OfferSearch | undefined;
  readonly lastResort?: string;
}

/** The remedies of one call. Use one of the methods, once. */
export class CommandRemedies {
  constructor(
    readonly call: RemedyCall,
    readonly source: RemedySource,
    readonly onProgress: OnProgress,
  ) {}

  *#offers(): Generator<RemedyOffer, undefined> {
    let reported = -1;
    for (const { found, done, total } of this.source.search ?? []) {
      if (done !== reported) this.onProgress(`Trying changes: ${done} of ${total}`);
      reported = done;
      if (found) yield found;
    }
  }

  /** A terminal gets the remedies of a red answer unasked. */
  text(): Printout {
    const { design, isRed, search, lastResort } = this.source;
    if (!search) return [];
    const offers = this.#offers();
    const note = describeNoRemedy(design.cluster, lastResort);
    const section = (mayApply: boolean): Printout => remediesText(() => offers.next().value?.view, note, mayApply);
    return [
      variants(
        () => (this.call.remedies ? section(false) : []),
        () => (isRed || this.call.remedies ? section(true) : []),
      ),
    ];
  }

  json(): object {
    return this.call.remedies ? { remedies: [...this.#offers()].map(({ view }) => remedyJson(view)) } : {};
  }

  /** `file`: the first file of the design. */
  apply(wanted: string, file: SourceFile): CommandOutcome {
    const { sources } = gatherSources(file);
    const titles: string[] = [];
    for (const { view, files } of this.#offers()) {
      titles.push(view.title);
      if (comparableTitle(view.title) !== comparableTitle(wanted)) continue;
      const description = paragraph(`${view.title}. Then:`, view.then, view.remark);
      return appliedOutcome(editedSources(sources, files), remedyJson(view), description, this.call);
    }
    return refusedTitle(`no remedy has the title "${wanted}".`, titles);
  }
}
