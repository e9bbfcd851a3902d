// Written by tools/protogen from proto/members.proto; change that and run it again.

