// The rules of ESLint, for tools/lint.
import {createRequire} from 'node:module';

// Unlike import, require() looks in NODE_PATH, where tools/install_packages has put it.
const js = createRequire(import.meta.url)('@eslint/js');

const JOINED = 'cmake/embed_page.cmake joins only `import {a} from` and `export function|class|const`';

export default [
  js.configs.recommended,
  {
    rules: {
      'no-undef': 'off',  // tsc knows the names of a browser
      'eqeqeq': 'error',
      'prefer-const': 'error',
      'max-len': ['error', {code: 120}],
      'max-lines': ['error', 500],
      'max-lines-per-function': ['error', 70],
      'no-eval': 'error',
    },
  },
  {
    files: ['features/web/**', 'features/playground/**'],
    rules: {
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map((property) =>
        ({property, message: 'text from the cluster must never become markup'}))],
    },
  },
  {
    files: ['features/web/**'],
    rules: {
      'no-restricted-syntax': ['error', ...[
        'ImportDefaultSpecifier', 'ImportNamespaceSpecifier', 'ImportExpression', 'ExportSpecifier',
        'ExportDefaultDeclaration', 'ExportAllDeclaration', 'ExportNamedDeclaration > [kind="let"]',
      ].map((selector) => ({selector, message: JOINED}))],
    },
  },
];
