/** What a program under test inherits: nothing that configures it. The compile cache only shortens its start. */
export function bareEnvironment(): NodeJS.ProcessEnv {
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  // Without credentials, the S3 client would ask the machine's metadata service for some.
  return { PATH, NODE_COMPILE_CACHE, AWS_EC2_METADATA_DISABLED: 'true' };
}
