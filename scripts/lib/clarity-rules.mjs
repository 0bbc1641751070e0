// A lint rule against a habit that saves lines and costs the reader time.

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

export default {
  meta: { name: 'clarity' },
  rules: { 'separate-declarations': separateDeclarations },
};
