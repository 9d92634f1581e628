/** The Content Security Policy allows nothing unsafe, and its hashes match the styles that react-aria injects. */
import { describe, expect, it } from 'vitest';
import { extractInjectedStyle, buildPagePolicy, hashReactAriaStyles } from './lib/csp.mjs';

describe('the content security policy', () => {
  it('denies by default, allows no unsafe source or other host, and requires Trusted Types', () => {
    const policy = buildPagePolicy();
    expect(policy).toMatch(/^default-src 'none'; /);
    expect(policy).not.toMatch(/(?<!'wasm-)unsafe|https?:|\*|data:/);
    expect(policy).toContain("require-trusted-types-for 'script'; trusted-types conclave");
  });

  it('allows each inline style of react-aria by its hash', () => {
    expect(hashReactAriaStyles()).toHaveLength(2);
    for (const hash of hashReactAriaStyles()) expect(hash).toMatch(/^sha256-[\w+/]{43}=$/);
  });

  it('substitutes constants, and throws if a style is not constant', () => {
    const source = "const $a$NAME = 'data-x';\nstyle.textContent = `\n[${$a$NAME}] {}\n  `.trim();";
    expect(extractInjectedStyle(source)).toBe('[data-x] {}');
    expect(() => extractInjectedStyle(source.replace('const', 'let'))).toThrow(/not a constant/);
    expect(() => extractInjectedStyle('style.innerText = css')).toThrow(/no longer/);
  });
});
