/**
 * Tests that the Content Security Policy ships with the page and is enforced. Every other test
 * fails on a violation, so these tests cause violations on purpose.
 */
import { buildPagePolicy } from '../../scripts/lib/csp.mjs';
import { expect, test } from '../support/playwrightFixtures';

test.describe('the Content Security Policy', () => {
  test.use({ tolerated: [/^(policy|console|uncaught): /] });

  test('is in both the meta tag and the response header', async ({ page, request }) => {
    const response = await request.get('./');
    expect(response.headers()['content-security-policy']).toContain(buildPagePolicy());
    await page.goto('./');
    const meta = page.locator('meta[http-equiv="Content-Security-Policy"]');
    await expect(meta).toHaveAttribute('content', buildPagePolicy());
  });

  test('blocks inline scripts, HTML from strings, new Trusted Types policies and other hosts', async ({
    page,
    errors,
  }) => {
    await page.goto('./');
    const ran = await page.evaluate(async () => {
      const attempt = (act: () => unknown) => {
        try {
          return act();
        } catch (error) {
          return (error as Error).name;
        }
      };
      const script = document.createElement('script');
      const elsewhere = await fetch('http://elsewhere.invalid/').then(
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
    });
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
});
