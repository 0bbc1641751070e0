// Lint rules against two habits that save lines and cost the reader time.

const separateDeclarations = {
  meta: {
    type: 'suggestion',
    docs: { description: 'No array is written only to declare several variables on one line' },
    messages: { combined: 'Declare each variable in its own statement.' },
    schema: [],
  },
  create: (context) => ({
    'VariableDeclarator[id.type="ArrayPattern"]'(node) {
      const value = node.init?.type === 'TSAsExpression' ? node.init.expression : node.init;
      if (value?.type !== 'ArrayExpression') return;
      // `const [first] = [...set]` takes an element out of a collection.
      if (value.elements.some((element) => element?.type === 'SpreadElement')) return;
      context.report({ node, messageId: 'combined' });
    },
  }),
};

const descriptiveNames = {
  meta: {
    type: 'suggestion',
    docs: { description: 'No variable or parameter is called `one`' },
    messages: { vague: 'Name this variable after what it holds.' },
    schema: [],
  },
  create: (context) => ({
    Program() {
      for (const scope of context.sourceCode.scopeManager.scopes) {
        const node = scope.set.get('one')?.identifiers[0];
        if (node) context.report({ node, messageId: 'vague' });
      }
    },
  }),
};

export default {
  meta: { name: 'clarity' },
  rules: { 'separate-declarations': separateDeclarations, 'descriptive-names': descriptiveNames },
};
