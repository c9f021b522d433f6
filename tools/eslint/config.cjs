// SPDX-License-Identifier: Apache-2.0
// ./dev lint applies these rules to new scripts. The HTML page joins all its scripts into one, in strict mode.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  {
    rules: {
      'array-callback-return': 'error',
      'eqeqeq': 'error',
      'no-self-compare': 'error',
      'no-template-curly-in-string': 'error',
      'no-unmodified-loop-condition': 'error',
      'no-unused-vars': ['error', {vars: 'local'}],  // another script may use a top-level name
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  {
    files: ['src/**/*.js'],
    languageOptions: {sourceType: 'script', globals: globals.browser, parserOptions: {ecmaFeatures: {impliedStrict: true}}},
  },
  {ignores: ['src/**'], languageOptions: {sourceType: 'commonjs', globals: globals.node}},
];
