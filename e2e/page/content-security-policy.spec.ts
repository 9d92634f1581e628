/**
 * Tests that the Content Security Policy ships with the page and is enforced. Every other test
 * fails on a violation, so these tests cause violations on purpose.
 */
import { buildPagePolicy } from '../../scripts/lib/csp.mjs';
import { expect } from '../support/playwrightFixtures';
import { test } from '../support/testServers';

test.use({ tolerated: [/^(policy|console|uncaught): /] });

test('the Content Security Policy is in the header and the page, and is enforced', async ({
  page,
  errors,
  otherSite,
}) => {
  const response = await page.goto('./');
  expect(response?.headers()['content-security-policy']).toContain(buildPagePolicy());
  const meta = page.locator('meta[http-equiv="Content-Security-Policy"]');
  await expect(meta).toHaveAttribute('content', buildPagePolicy());

  const ran = await page.evaluate(async (otherUrl) => {
    const attempt = (act: () => unknown) => {
      try {
        return act();
      } catch (error) {
        return (error as Error).name;
      }
    };
    const script = document.createElement('script');
    // With `no-cors`, only the policy can make this request fail.
    const elsewhere = await fetch(otherUrl, { mode: 'no-cors' }).then(
      () => 'reached',
      () => 'refused',
    );
    return {
      inline: attempt(() => {
        script.textContent = 'window.intruder = 1';
        document.body.append(script);
        return 'intruder' in window;
      }),
      markup: attempt(() => Reflect.set(document.createElement('p'), 'innerHTML', '<b>x</b>')),
      policy: attempt(() =>
        (
          window as unknown as {
            trustedTypes: { createPolicy: (n: string, r: object) => object };
          }
        ).trustedTypes.createPolicy('intruder', {}),
      ),
      elsewhere,
    };
  }, otherSite.url);
  expect(otherSite.requests).toEqual([]);
  expect(ran).toEqual({
    inline: 'TypeError',
    markup: 'TypeError',
    policy: 'TypeError',
    elsewhere: 'refused',
  });
  // Violation reports arrive asynchronously.
  await expect
    .poll(() => errors.filter((line) => line.startsWith('policy: ')).length)
    .toBeGreaterThan(2);
});
