/** The password in a URL. The user stays, which helps to recognise the URL. */
const urlPassword = /(:\/\/[^\s"/:@]*:)[^\s"/]*@/g;

/** The body of a private key that was given in place of a file's name. Its line breaks may be escaped. */
const privateKey = /(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[\w+/= ]|\\[nr]|\r?\n(?!$))*/g;

/** Hides secrets that can be part of any setting, and so of any message about one. JSON stays valid. */
export function withoutSecrets(text: string): string {
  return text.replace(urlPassword, '$1…@').replace(privateKey, '$1…');
}
