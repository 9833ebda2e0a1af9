import { defineConfig } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { TEST_LIMIT_MS, WAIT_LIMIT_MS } from "./limits.mjs";
import { isProduction } from "./server.mjs";
import { production, sweep } from "./tags.mjs";

const skipped = [];
if (!isProduction) skipped.push(production);
if (process.env.PARTITURA_SWEEPS === "sample") skipped.push(sweep);

export default defineConfig({
  testDir: ".",
  testMatch: "*.spec.mjs",
  // The development build has no articles, no offline copy, no single file and only one module.
  testIgnore: isProduction ? [] : ["articles.spec.mjs", "offline.spec.mjs", "split.spec.mjs"],
  grepInvert: skipped.map(({ tag }) => new RegExp(tag)),
  outputDir: "../../target/browser/results",
  reporter: [["list"], ["json", { outputFile: "../../target/browser/report.json" }]],
  fullyParallel: true,
  workers: "100%",
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  timeout: TEST_LIMIT_MS,
  expect: { timeout: WAIT_LIMIT_MS, toPass: { timeout: WAIT_LIMIT_MS } },
  use: {
    browserName: "chromium",
    actionTimeout: WAIT_LIMIT_MS,
    // A reused browser tab has already compiled the app, which halves the time of all specs. Storage and clock are new
    // for each test.
    reuseContext: true,
    launchOptions,
    viewport: { width: 1440, height: 900 },
    locale: "en-GB",
    timezoneId: "UTC",
  },
});
