import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Logger } from '@quorate/ports';
import type { UsedCertificate } from './tls-material.ts';

const dayMs = 86_400_000;

/** How long before its end a certificate is reported, in milliseconds. The checks and the alerts use the same time. */
const warningMs = 28 * dayMs;

/** Time between two checks, in milliseconds. */
const checkMs = 5_000;

/** Maximum number of lines a day about certificates of clients, of which there can be any number. */
const clientLinesMax = 20;

/** Logs each certificate that expires soon or has expired, once a day. */
export class ExpiryWarnings {
  readonly #read: () => readonly UsedCertificate[];
  readonly #log: Logger;
  readonly #timer: NodeJS.Timeout;
  readonly #reported = new Set<string>();
  #clientLines = 0;
  #sinceMs = Date.now();

  constructor(read: () => readonly UsedCertificate[], log: Logger) {
    this.#read = read;
    this.#log = log;
    this.#timer = setInterval(() => this.#check(), checkMs).unref();
    this.#check();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const nowMs = Date.now();
    if (Math.abs(nowMs - this.#sinceMs) >= dayMs) {
      this.#reported.clear();
      this.#clientLines = 0;
      this.#sinceMs = nowMs;
    }
    for (const { use, subject, fingerprint, notAfterMs, source } of this.#read()) {
      const message = nowMs > notAfterMs ? 'a certificate has expired' : 'a certificate expires soon';
      if (notAfterMs - nowMs > warningMs || this.#reported.has(message + fingerprint)) continue;
      if (use === 'client' && this.#clientLines++ >= clientLinesMax) continue;
      this.#reported.add(message + fingerprint);
      this.#log.warn(message, {
        use,
        subject,
        [use === 'client' ? 'remote-addr' : 'file']: source,
        'valid-until': new Date(notAfterMs).toISOString(),
        'what-to-do': adviceOf(use === 'client' ? 'certificate-expires/client' : 'certificate-expires'),
      });
    }
  }
}
