// Lint rule: a display shows the status of an element, and never reads the state that the cluster has recorded.

const noRawState = {
  meta: {
    type: 'problem',
    docs: { description: 'Displays take states only from src/run/status/' },
    messages: { raw: 'The recorded state can hide an outage. Ask `Statuses` of src/run/status/ instead.' },
    schema: [],
  },
  create(context) {
    const report = (node) => context.report({ node, messageId: 'raw' });
    return {
      'CallExpression[callee.property.name="get"][arguments.2.value=/^(state|status|reachable)$/]': report,
      'ImportSpecifier[imported.name=/^(observedState|observedAt|stateOf|roleState|servingIn)$/]': report,
    };
  },
};

export default { meta: { name: 'status' }, rules: { 'no-raw-state': noRawState } };
