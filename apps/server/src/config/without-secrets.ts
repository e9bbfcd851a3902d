/** The password in a URL. The user stays, which helps to recognise the URL. */
const urlPassword = /(:\/\/[^\s"/:@]*:)[^\s"/]*@/g;

/** The same with a `/` in it, as many of AWS's secret keys have. Except in `s3:`, digits before a `/` are a port. */
const urlPasswordWithSlash = /(\bs3:\/*[^\s"/?:@]*:|:\/\/[^\s"/?:@]*:(?!\d+[/,?]))[^\s"@]{0,256}@/gi;

/** The same in a URL that is the parameter of another. */
const escapedUrlPassword = /(%3A%2F%2F[^\s"%]*%3A)[^\s"&]{0,256}%40/gi;

/** A parameter of a URL, such as `secretAccessKey`. */
const secretParameter = /([?&][\w-]{0,32}(?:secret|password|token)[\w-]{0,32}=)[^\s"&\\]*/gi;

/** The body of a private key that was given in place of a file's name. Its line breaks may be escaped. */
const privateKey = /(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[\w+/= ]|\\[nr]|\r?\n(?!$))*/g;

/** The token in a key of the discovery service. */
const discoveryToken = /(\/_etcd\/registry\/)[^"\n]{1,256}?(\/members\/|\/_config\/)/g;

/** Hides secrets that can be part of any setting, and so of any message about one. JSON stays valid. */
export function withoutSecrets(text: string): string {
  return text
    .replace(urlPassword, '$1…@')
    .replace(urlPasswordWithSlash, '$1…@')
    .replace(escapedUrlPassword, '$1…%40')
    .replace(secretParameter, '$1…')
    .replace(discoveryToken, '$1…$2')
    .replace(privateKey, '$1…');
}
