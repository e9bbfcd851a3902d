/** Says what is wrong with a PEM file if it is one of the usual mistakes, for which OpenSSL has only a code. */
export function pemFileProblem(path: string, contents: Buffer): string | undefined {
  const text = contents.toString('latin1');
  if (text.trim() === '') return `${path} is empty`;
  if (/BEGIN OPENSSH PRIVATE KEY|BEGIN SSH2 PUBLIC KEY|^(ssh|ecdsa)-\S+ AAAA/.test(text)) {
    return `${path} is in OpenSSH's format; convert a private key with "ssh-keygen -p -m PKCS8 -f FILE", or make one with "openssl genpkey"`;
  }
  if (/BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: *4,ENCRYPTED/.test(text)) {
    return `${path} is encrypted; remove the passphrase with "openssl pkey"`;
  }
  return text.includes('-----BEGIN ') ? undefined : `${path} is not in PEM format`;
}
