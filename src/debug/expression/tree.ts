export type ComparisonOperator = '==' | '!=' | '<' | '<=' | '>' | '>=';

/** A parsed expression, for example `owner == "HostB" and HostB.free_memory < 4 GB`. Names are not looked up yet. */
export type Expression =
  /** A name, optionally with its kind. `quoted`: it can also be a string. */
  | { readonly kind: 'name'; readonly of: string | undefined; readonly name: string; readonly quoted: boolean }
  | { readonly kind: 'number'; readonly value: number; readonly unit: 'memory' | 'time' | undefined }
  | { readonly kind: 'property'; readonly of: Expression; readonly property: string }
  | {
      readonly kind: 'compare';
      readonly sign: ComparisonOperator;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'not'; readonly of: Expression };

/** A parsed expression, or an error message. */
export type ParsedExpression = { readonly expression: Expression } | { readonly problem: string };
