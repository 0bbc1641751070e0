/**
 * The syntax tree of a top-level declaration. It describes the text, not its meaning: names are not looked up, and
 * values not converted. All spans count from the start of the declaration, so the tree remains valid if the text before
 * it changes.
 */

import type { Span } from './span';

/** A name with or without quotes: `HostA` or `"Virtual Machine(1)"`. `text` does not contain the quotes. */
export interface Word {
  readonly span: Span;
  readonly text: string;
  readonly quoted: boolean;
}

/** A text in quotes: a string or a reference, depending on the attribute. */
interface StringValue {
  readonly kind: 'string';
  readonly span: Span;
  readonly text: string;
}

/** A name without quotes: a keyword, a reference, `true` or `false`. */
interface NameValue {
  readonly kind: 'name';
  readonly span: Span;
  readonly text: string;
}

/** A number and its unit, as written. `unit` is undefined if there is none, and `%` for a percentage. */
export interface NumberValue {
  readonly kind: 'number';
  readonly span: Span;
  readonly value: number;
  readonly unit: string | undefined;
  readonly text: string;
  /** `1,024` can be 1024 or a fraction, so nothing is computed with its value. */
  readonly isAmbiguous?: true;
}

/** A list such as `[a, b]`. */
export interface ListValue {
  readonly kind: 'list';
  readonly span: Span;
  readonly items: readonly Value[];
}

/** Operands of one operator: `a and b` or `a or b`. `and` binds tighter than `or`. */
interface OperatorValue {
  readonly kind: 'and' | 'or';
  readonly span: Span;
  readonly operands: readonly Value[];
  /** Whether the expression is in parentheses. `span` then includes them. */
  readonly parenthesized: boolean;
}

export type Value = StringValue | NameValue | NumberValue | ListValue | OperatorValue;

/** `name = value` or `name KEY = value`, for example `guid_on HostB = "{…}"`. `value` is undefined if it is missing. */
export interface Attribute {
  readonly kind: 'attribute';
  readonly span: Span;
  readonly name: Word;
  readonly key: Word | undefined;
  readonly value: Value | undefined;
}

/** `keyword "Label" { … }` */
export interface Block {
  readonly kind: 'block';
  readonly span: Span;
  readonly keyword: Word;
  readonly label: Word | undefined;
  /** From the keyword to the label, if there is one. Missing attributes are reported here. */
  readonly header: Span;
  /** From `{` to `}` inclusive; undefined if the block has no body. If `}` is missing, it ends with the last item. */
  readonly body: Span | undefined;
  readonly items: readonly Item[];
}

/** The value of a placeholder in an action, such as NODE, GROUP or DURATION. */
export interface Argument {
  readonly slot: string;
  readonly words: readonly Word[];
}

/** An action of a scenario, for example `at 30s fail node HostA`. */
export interface AtStatement {
  readonly kind: 'at';
  readonly span: Span;
  readonly time: NumberValue | undefined;
  /** undefined if the action is invalid, which the parser has reported. */
  readonly action: ActionPhrase | undefined;
}

export interface ActionPhrase {
  /** Id of the form in the table of actions, for example `fail node`. */
  readonly form: string;
  /** The first word, for example `move`. */
  readonly verb: string;
  /** The optional words that are present, for example `['live']`. */
  readonly options: readonly string[];
  readonly arguments: readonly Argument[];
  /** From the verb to the last word. */
  readonly span: Span;
}

export type ExpectTerm =
  | {
      readonly kind: 'state';
      readonly subject: SubjectPhrase;
      readonly state: Word;
      readonly on: LocationPhrase | undefined;
    }
  | { readonly kind: 'owned'; readonly subject: SubjectPhrase; readonly by: Word }
  | { readonly kind: 'outage'; readonly subject: SubjectPhrase; readonly below: NumberValue }
  | { readonly kind: 'no_outage'; readonly subject: SubjectPhrase }
  | { readonly kind: 'no_data_loss' }
  | { readonly kind: 'no_data_loss'; readonly subject: SubjectPhrase }
  | { readonly kind: 'cluster'; readonly state: Word }
  | { readonly kind: 'all_services'; readonly state: Word };

/** A name with an optional kind: `group VM2` or `VM2`. */
export interface SubjectPhrase {
  readonly kind: Word | undefined;
  readonly name: Word;
}

/** What follows `on`: the name of a node, virtual machine or site, or `site` and a name. */
export interface LocationPhrase {
  readonly kind: 'site' | undefined;
  readonly name: Word;
}

/** When an expectation is checked. Without a time, it is checked when nothing more happens. */
export type ExpectTime =
  | { readonly kind: 'within'; readonly duration: NumberValue }
  | { readonly kind: 'at'; readonly duration: NumberValue }
  | { readonly kind: 'always' };

/** An expectation, for example `expect VM2 online on HostB within 3m`. */
export interface ExpectStatement {
  readonly kind: 'expect';
  readonly span: Span;
  readonly term: ExpectTerm | undefined;
  readonly time: ExpectTime | undefined;
}

export type Item = Block | Attribute | AtStatement | ExpectStatement;
