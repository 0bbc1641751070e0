// Lint rule: only the verdict chooses a mark. Other code can compare a mark, or look it up in a table.

const marks = ['green', 'amber', 'red'];

const readers = ['BinaryExpression', 'SwitchCase', 'TSLiteralType'];

const notChosen = {
  meta: {
    type: 'problem',
    docs: { description: 'Marks come only from src/analysis/verdict/verdict.ts' },
    messages: {
      mark: 'Only `createVerdict` chooses a mark. Tell it what was found, and show the mark of its verdict.',
      cast: 'Only `createVerdict` creates a verdict.',
    },
    schema: [],
  },
  create(context) {
    return {
      Literal(node) {
        if (marks.includes(node.value) && !readers.includes(node.parent.type))
          context.report({ node, messageId: 'mark' });
      },
      'MemberExpression[computed=false][property.name="green"]'(node) {
        context.report({ node, messageId: 'mark' });
      },
      'TSAsExpression[typeAnnotation.typeName.name=/^(Verdict|StatedVerdict|DesignVerdict|GreenState)$/]'(node) {
        context.report({ node, messageId: 'cast' });
      },
    };
  },
};

const judgedInAnalysis = {
  meta: {
    type: 'problem',
    docs: { description: 'Only the analyses tell `createVerdict` what was found' },
    messages: { judge: 'Screens and commands judge nothing. Call the `verdictFor…` function of the analysis.' },
    schema: [],
  },
  create(context) {
    return { 'ImportSpecifier[imported.name="createVerdict"]': (node) => context.report({ node, messageId: 'judge' }) };
  },
};

const statusOfVerdict = {
  meta: {
    type: 'problem',
    docs: { description: 'A command that judges a design takes its exit status from its verdict' },
    messages: { status: 'The verdict decides the exit status. Use `verdictOutcome`.' },
    schema: [],
  },
  create(context) {
    const report = (node) => context.report({ node, messageId: 'status' });
    return { 'ImportSpecifier[imported.name=/^(printedOutcome|exitStatuses)$/]': report };
  },
};

export default {
  meta: { name: 'marks' },
  rules: { 'not-chosen': notChosen, 'judged-in-analysis': judgedInAnalysis, 'status-of-verdict': statusOfVerdict },
};
